// The button below a figure's script.

export function offerCopy(listing: Element): void {
  const [script, row, button, status] = listing.querySelectorAll<HTMLElement>("pre, p, button, [role=status]");
  row.hidden = false;
  button.addEventListener("click", async () => {
    try {
      await navigator.clipboard.writeText(`${script.textContent}\n`);
      status.textContent = status.dataset.copied ?? "";
    } catch {
      getSelection()?.selectAllChildren(script);
      status.textContent = status.dataset.select ?? "";
    }
  });
}
