// A game's button that copies the address of its page.

export function offerShare(head: Element): void {
  const [button, status] = head.querySelectorAll<HTMLElement>("button, [role=status]");
  button.hidden = false;
  button.addEventListener("click", async () => {
    try {
      await navigator.clipboard.writeText(location.href);
      status.textContent = button.dataset.copied ?? "";
    } catch {
      status.textContent = button.dataset.blocked ?? "";
    }
  });
  button.addEventListener("blur", () => status.replaceChildren());
}
