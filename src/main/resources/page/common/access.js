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

/** The holder of a token that no host has confirmed yet. No name begins with this sign. */
const UNKNOWN = '?';
let refused = false;

export const mayChange = () => recall('change') !== '' && !refused;

/** The name of the token's link, or '' for the owner's token, or UNKNOWN. */
export const holder = () => recall('holder');

/** The name of this browser's link, or '' unless it is known to be a colleague's. */
export const linkName = () => holder() === UNKNOWN ? '' : holder();

export const isRefused = () => refused;

/** Keeps the token but turns read-only. A host refuses a valid named link too, if it runs an older release or has not caught up. */
export function setRefused() {
  refused = true;
}

/** Notes that this host accepts the token. */
export function setHolder(name) {
  remember('holder', name);
  refused = false;
}

/** An empty token ends the write access. */
export function takeToken(token) {
  if (token !== recall('change')) remember('holder', token && UNKNOWN);
  remember('change', token);
  refused = false;
}

/** Returns the change token of a pasted link, which may have punctuation around it, or the token alone. Otherwise returns ''. */
function tokenIn(text) {
  const token = /[#&]change=([\w-]+)/.exec(text)?.[1] ?? text.trim();
  return TOKEN.test(token) && !token.includes('://') ? token : '';
}

/** Takes the change token from a pasted text. False if it has none. */
export function unlock(text) {
  if (tokenIn(text)) takeToken(tokenIn(text));
  return tokenIn(text) !== '';
}

// Tokens leave the address bar at once, so that a bookmark or a shared address has none.
const query = new URLSearchParams(location.search), hash = new URLSearchParams(location.hash.slice(1));
export const isWall = query.has('wall');
/** The change token of the link that has opened this page, or ''. */
export const openedToken = tokenIn(hash.get('change') ?? '');
const mayBeOwner = recall('change') !== '' && !linkName();
/** The same, but only if it would replace one that may be the owner's. holder.js then chooses between the two. */
export const offeredToken = mayBeOwner && openedToken !== recall('change') ? openedToken : '';
if (query.has('token') || hash.has('change')) {
  if (TOKEN.test(query.get('token') ?? '')) remember('view', query.get('token'));
  if (openedToken && !offeredToken) takeToken(openedToken);
  hash.delete('change');
  history.replaceState(null, '', location.pathname + (isWall ? '?wall#' : '#') + hash);
}
