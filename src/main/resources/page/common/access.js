// The tokens, and what else this browser remembers. `peer link` prints /?token=VIEW#change=CHANGE.

const TOKEN = /^[\x21-\x7e]{1,200}$/;
const unsaved = new Map(); // for browsers that refuse to store anything

/** This storage belongs to one tab, and outlasts a reload. A storage is passed by name, because merely accessing it can throw. */
const THIS_TAB = 'sessionStorage';

/** What was remembered under this name, or ''. */
export function recall(name, storage = 'localStorage') {
  try {
    return unsaved.get(name) ?? globalThis[storage].getItem('sensornet.' + name) ?? '';
  } catch {
    return '';
  }
}

/** An empty text forgets it. */
export function remember(name, text, storage = 'localStorage') {
  try {
    if (text) globalThis[storage].setItem('sensornet.' + name, text);
    else globalThis[storage].removeItem('sensornet.' + name);
  } catch {
    unsaved.set(name, text);
  }
}

/** Stands for the name of a link that was opened, until a host has said whose it is. No name begins with this sign. */
const UNKNOWN = '?';
let refused = false;

export const mayChange = () => recall('change') !== '' && !refused;

/** The name of this browser's link, or '' unless it is known to be a colleague's. */
export const linkName = () => recall('holder').replace(UNKNOWN, '');

export const isRefused = () => refused;

/** Turns read-only, but keeps the token. */
export function setRefused() {
  refused = true;
}

/** Call this if a host refuses a change. A token that may be a colleague's is kept, since the host may not have caught up. */
export function onRefusedChange() {
  if (recall('holder')) setRefused();
  else takeToken('');
}

/** Notes that this host accepts the token. The name is '' for the owner's. */
export function setHolder(name) {
  remember('holder', name);
  refused = false;
}

/** An empty token ends the write access. Another token may belong to another person, so the typed name is forgotten. */
export function takeToken(token, holder = '') {
  if (token !== recall('change')) {
    remember('holder', holder);
    remember('author', '');
  }
  remember('change', token);
  refused = false;
}

export const takeOpenedToken = () => takeToken(openedToken, UNKNOWN);

/** Ends the write access on this host, and on each host that this tab moves to, since the browser stores a token for each host. */
export function stopChanges() {
  takeToken('');
  remember('stopped', 'yes', THIS_TAB);
}

/** Returns whether this tab has given up its write access, and has not got it back. */
export const hasStopped = () => recall('stopped', THIS_TAB) !== '' && recall('change') === '';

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
/** A tab that moves here from another host keeps its own access, whatever this browser once stored for this host. */
const mayBeOwner = recall('change') !== '' && !linkName() && !hash.has('moved');
/** Whether that token would replace one that may be the owner's. holder.js then chooses between the two. */
export const hasTwoTokens = mayBeOwner && openedToken !== '' && openedToken !== recall('change');
if (query.has('token') || hash.has('change')) {
  if (TOKEN.test(query.get('token') ?? '')) remember('view', query.get('token'));
  if (openedToken && !hasTwoTokens) takeOpenedToken();
  if (hash.has('moved') && hash.get('change') === '') stopChanges();
  hash.delete('change');
  hash.delete('moved');
  history.replaceState(null, '', location.pathname + (isWall ? '?wall#' : '#') + hash);
}
