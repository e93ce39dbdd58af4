// The tokens, and what else this browser remembers. `peer link` prints /?token=VIEW#change=CHANGE.

const TOKEN = /^[\x21-\x7e]{1,200}$/;
const unsaved = new Map(); // for browsers that refuse to store anything

/** What was remembered under this name, or ''. */
export function recall(name) {
  try {
    return unsaved.get(name) ?? localStorage.getItem('sensornet.' + name) ?? '';
  } catch {
    return '';
  }
}

/** An empty text forgets it. */
export function remember(name, text) {
  try {
    if (text) localStorage.setItem('sensornet.' + name, text);
    else localStorage.removeItem('sensornet.' + name);
  } catch {
    unsaved.set(name, text);
  }
}

export const mayChange = () => recall('change') !== '';

/** Takes the change token from a pasted link, which may have punctuation around it, or the token alone. False if the text is neither. */
export function unlock(text) {
  const token = /[#&]change=([\w-]+)/.exec(text)?.[1] ?? text.trim();
  if (!TOKEN.test(token) || token.includes('://')) return false;
  remember('change', token);
  return true;
}

// Tokens leave the address bar at once, so that a bookmark or a shared address has none.
const query = new URLSearchParams(location.search), hash = new URLSearchParams(location.hash.slice(1));
export const isWall = query.has('wall');
if (query.has('token') || hash.has('change')) {
  if (TOKEN.test(query.get('token') ?? '')) remember('view', query.get('token'));
  if (hash.has('change')) unlock(hash.get('change'));
  hash.delete('change');
  history.replaceState(null, '', location.pathname + (isWall ? '?wall#' : '#') + hash);
}
