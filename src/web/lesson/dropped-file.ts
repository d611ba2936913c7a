// Carries a file from the first page to the workbench. It waits in IndexedDB, because it can be too large for Web Storage.

/** Names the database, and the mark on the tab that the file is for. */
const NAME = "lamplight.dropped";
const STORE = "files";
/** There is one slot, so files that never arrive do not pile up. */
const KEY = 0;

async function transact<Result>(use: (store: IDBObjectStore) => IDBRequest<Result>) {
  const opening = indexedDB.open(NAME);
  opening.onupgradeneeded = () => opening.result.createObjectStore(STORE);
  await new Promise((onsuccess, onerror) => Object.assign(opening, { onsuccess, onerror }));
  const transaction = opening.result.transaction(STORE, "readwrite");
  const request = use(transaction.objectStore(STORE));
  // This waits for the transaction.
  opening.result.close();
  await new Promise((oncomplete, onabort) => Object.assign(transaction, { oncomplete, onabort }));
  return request.result;
}

/** Fails if the browser refuses to store it. */
export async function keepDroppedFile(file: File) {
  sessionStorage.setItem(NAME, "1");
  await transact((store) => store.put(file, KEY));
}

/** Drops the file that waits for this tab, if any, on this page. */
export async function deliverDroppedFile() {
  if (!sessionStorage.getItem(NAME)) return;
  sessionStorage.removeItem(NAME);
  const file = await transact<File | undefined>((store) => {
    const request = store.get(KEY);
    store.delete(KEY);
    return request;
  });
  if (!file) return;
  const dataTransfer = new DataTransfer();
  dataTransfer.items.add(file);
  document.dispatchEvent(new DragEvent("drop", { dataTransfer }));
}
