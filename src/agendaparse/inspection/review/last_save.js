// What the browser keeps of a paper's corrections: the times of saving, and a copy of the last file.
// Other local pages share this storage, and a correction may quote an exempt paper. So the copy is encrypted, with a
// key that only a page of the same result has.

const TIMES_KEY = `agendaparse-saved-${DATA.pack.source.sha256}`;
const COPY_KEY = `agendaparse-copy-${DATA.pack.source.sha256}`;
const CIPHER = "AES-GCM";
const NONCE_BYTES = 12;

// A notebook's frame has no storage.
function storage() {
  try {
    return localStorage;
  } catch {
    return null;
  }
}

// The times of the files that this page does not continue from.
function earlierFiles() {
  const times = JSON.parse(storage()?.getItem(TIMES_KEY) ?? "[]");
  return times.filter((time) => !DATA.follows.includes(time));
}

async function rememberFile(file) {
  try {
    storage().setItem(TIMES_KEY, JSON.stringify([...earlierFiles(), file.saved]));
    const iv = crypto.getRandomValues(new Uint8Array(NONCE_BYTES));
    const text = new TextEncoder().encode(JSON.stringify(file));
    const secret = new Uint8Array(await crypto.subtle.encrypt({ name: CIPHER, iv }, await cipherKey(), text));
    storage().setItem(COPY_KEY, Array.from([...iv, ...secret], (byte) => String.fromCharCode(byte)).join(""));
  } catch {
    // The storage is missing or full. The user has the file, and can open it.
  }
}

// The last file; null if there is none, or it was saved from a page of another result.
async function rememberedFile() {
  const copy = storage()?.getItem(COPY_KEY);
  if (!copy) return null;
  const bytes = Uint8Array.from(copy, (character) => character.charCodeAt(0));
  try {
    const iv = bytes.slice(0, NONCE_BYTES);
    const text = await crypto.subtle.decrypt({ name: CIPHER, iv }, await cipherKey(), bytes.slice(NONCE_BYTES));
    return JSON.parse(new TextDecoder().decode(text));
  } catch {
    return null;
  }
}

async function cipherKey() {
  const bytes = await crypto.subtle.digest("SHA-256", new TextEncoder().encode(DATA.result));
  return crypto.subtle.importKey("raw", bytes, CIPHER, false, ["encrypt", "decrypt"]);
}
