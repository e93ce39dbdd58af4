// The dialogs that add, edit and remove a recipient. Few visits need them, so the dashboard loads this module on demand.

import {mayChange} from '../common/access.js';
import {caution, cautions, commit, field, form, inform, learnMore, menu, select} from '../common/dialog.js';
import {button, make, say} from '../common/dom.js';
import {delayText} from './limitfields.js';
import * as links from './links.js';
import {splitResponse} from '../common/responses.js';
import {ask, attempt, tell} from '../common/server.js';
import {invitation, qrCode} from '../common/settings.js';

/** @typedef {Record<string, string>} Values */
/** @typedef {{name: string, text: string, topic: string, server: string, advice: string[], link: string, rows: string[]}} Code */
/** @typedef {{bases: string[], obstacle: string, public_server: boolean}} Group */

const DEFAULT_DELAY = '30m';
const POLL_MS = 1_000;
const NO_ANSWER = 'this host did not answer';
const QUOTA_WARNING = 'With two people notified immediately, one power failure can use up ntfy.sh’s daily quota.';
const QUOTA_NOTE = 'ntfy.sh allows your site 250 messages a day in total, and each recipient’s copy counts as one message.';

/** @type {() => Promise<Group>} */
const askGroup = () => ask('people').catch(() => /** @type {Group} */ ({bases: [], obstacle: NO_ANSWER, public_server: false}));

/** @type {(name: string) => Promise<{hasLink: boolean, canAddLink: boolean}>} */
async function askLinks(name) {
  /** @type {{links: {name: string}[], obstacle: string | null}} */
  const group = await ask('links').catch(() => ({links: /** @type {{name: string}[]} */ ([]), obstacle: NO_ANSWER}));
  const hasLink = group.links.some(link => link.name.toLowerCase() === name.toLowerCase());
  return {hasLink, canAddLink: !group.obstacle};
}

/** @type {(value: string, group: Group) => Element[]} */
function delayFields(value, group) {
  const input = make('input', {name: 'after', value, required: true, autocomplete: 'off', autocapitalize: 'off'});
  const hint = 'Notified only if an alarm stays unacknowledged this long. Enter “now” for no delay.';
  return [field('Delay', input, hint), ...group.public_server ? [caution(QUOTA_WARNING), learnMore(QUOTA_NOTE)] : []];
}

/**
 * Opens a form that creates an ntfy topic for a person. The topic is based on the owner's channel, so the form asks which channel that is
 * if there are several.
 *
 * @param {Group} group
 * @param {{title: string, about: string, action: string, fields: Element[]}} options
 * @param {(values: Values) => Promise<void>} send
 */
function askForTopic({bases, obstacle}, options, send) {
  if (obstacle) return inform(options.title, async () => [make('p', {}, `That is not possible now, since ${obstacle}.`)]);
  const choice = select('base', [['', 'Choose …'], ...bases.map(base => [base, base])]);
  choice.required = true;
  const question = bases.length > 1 ? [field('Which channel is your own?', choice, 'This person’s ntfy topic is based on yours.')] : [];
  return form({...options, fields: [...options.fields, ...question], send});
}

/** @type {(name: string) => string} */
const titleOf = name => `Subscription code for ${name}`;

/** @type {(code: Code, ...buttons: Element[]) => Promise<void>} */
const showNewCode = (code, ...buttons) => inform(titleOf(code.name), async () => instructions(code, true), ...buttons);

/** @param {string} topic */
function topicToCopy(topic) {
  const shown = make('b', {}, topic); // An input field would cut off the topic, which the user may need to type into another phone.
  const copyButton = button('Copy', () => {
    getSelection().selectAllChildren(shown);
    // Plain HTTP has no navigator.clipboard. If execCommand fails too, the topic stays selected so that the user can copy it.
    if (document.execCommand('copy')) say(copyButton, 'Copied');
  });
  return make('span', {class: 'copy'}, shown, copyButton);
}

/** @type {(title: string, ...content: Element[]) => Element} */
const step = (title, ...content) => make('li', {}, make('b', {}, title), ...content);

/**
 * Polls until the person taps "I hear it", and shows the confirmation in `tick`. Stops when `tick` is no longer in an open dialog.
 *
 * @type {(name: string, tick: HTMLElement, isNew: boolean) => Promise<void>}
 */
async function awaitTap(name, tick, isNew) {
  /** @type {string | null | undefined} The person's last confirmation before the dialog opened; undefined until it is fetched. */
  let before = isNew ? null : undefined;
  do {
    const response = await ask('people').catch(() => {}); // After a network error, the next poll tries again.
    if (response) {
      const answered = response.people.find((/** @type {{name: string}} */ one) => one.name === name)?.answered ?? null;
      if (before === undefined) before = answered;
      tick.classList.toggle('good', answered !== before);
    }
    if (tick.classList.contains('good')) return say(tick, `✓ ${name} has confirmed the test.`);
    await new Promise(resolve => { setTimeout(resolve, POLL_MS); });
  } while (tick.closest('dialog[open]'));
}

/** @type {(code: Code) => {label: string, subscribe: Element, warnings: string[], more: (string | Element)[]}[]} */
function phoneGuides({topic, server, advice: [android, iPhone, ownServer], link, rows}) {
  const reachable = ownServer && 'The phone must reach your ntfy server from home too.';
  return [{
    label: 'Android',
    subscribe: step('Install the ntfy app, and scan', qrCode(rows), make('a', {href: link}, 'Or subscribe on this phone')),
    warnings: ['Turn on “Instant delivery” for the topic, and let ntfy override Do Not Disturb.', reachable],
    more: [android, `To subscribe without the code, enter this topic on ${server}:`, topicToCopy(topic)]
  }, {
    label: 'iPhone',
    subscribe: step('Install the ntfy app, and subscribe', make('p', {}, `Enter this topic on ${server}:`), topicToCopy(topic)),
    warnings: ['A muted iPhone stays silent, and a push can be lost. Add a second channel.', reachable,
      ownServer && 'Your server needs upstream-base-url.'],
    more: [iPhone]
  }];
}

/**
 * @param {Code} code
 * @param {boolean} isNew whether the topic is new; it is then tested immediately, so that the owner sees if the server rejects it
 */
function instructions(code, isNew) {
  const {name} = code, response = splitResponse(code.text);
  const outcome = make('p', {class: 'lines outcome'});
  const ringButton = button('Ring the phone', ring, {class: 'main'});
  async function ring() {
    ringButton.disabled = true;
    say(outcome, 'Sending a test …');
    const refusal = await attempt(async () => say(outcome, (await tell('people/test', {name})).text));
    if (refusal) say(outcome, refusal);
    outcome.classList.toggle('problem', refusal !== '' || splitResponse(outcome.textContent).warnings.length > 0);
    ringButton.disabled = false;
  }
  if (isNew) ring();
  const tick = make('p', {class: 'tick'}, 'Waiting for confirmation from the phone …');
  awaitTap(name, tick, isNew);
  const phones = phoneGuides(code), guide = make('div', {class: 'stack'});
  const choices = phones.map((phone, i) => button(phone.label, () => choose(i)));
  /** @param {number} index */
  function choose(index) {
    const {subscribe, warnings, more} = phones[index];
    choices.forEach((choice, i) => choice.setAttribute('aria-pressed', i === index));
    guide.replaceChildren(
      make('ol', {class: 'guide'}, subscribe, step('Ring, and tap “I hear it”', ringButton, outcome, tick)),
      cautions(...warnings, `${name} does not get “The site is dark” when all hosts are down.`, ...response.warnings),
      learnMore(...more, response.summary, ...response.details));
  }
  choose(0);
  return [make('div', {'class': 'group phones', 'role': 'group', 'aria-label': 'Type of phone'}, ...choices), guide];
}

export async function add() {
  const input = make('input', {name: 'name', required: true, maxlength: 32, autocomplete: 'off'});
  const about = 'A colleague gets alarms in the ntfy app, but not the message that all hosts are down (“The site is dark”).';
  const group = await askGroup();
  const fields = [field('The colleague’s name', input), ...delayFields(DEFAULT_DELAY, group)];
  askForTopic(group, {title: 'Add a person', about, action: 'Add', fields}, async ({name, after, base}) => {
    const code = await tell('people/add', {name, after, base});
    // Links in notifications carry no token, so the new person must open the dashboard link once.
    const next = button('Next: dashboard link', () => inform(`Dashboard link for ${code.name}`, invitation), {class: 'main'});
    await showNewCode(code, next);
  });
}

/** @param {string} name */
export async function newCode(name) {
  const {hasLink, canAddLink} = await askLinks(name);
  const about = `The old code stops working, and ${name} gets no alarms until the phone subscribes with the new code.`
    + (hasLink ? ` The link for ${name} is revoked too.` : '');
  const next = hasLink && canAddLink ? [button('Next: new link', () => links.show(name), {class: 'main'})] : [];
  askForTopic(await askGroup(), {title: `A new code for ${name}`, about, action: 'New code', fields: []},
    async ({base}) => showNewCode(await tell('people/set', {name, base, new_code: true}), ...next));
}

/** @type {(title: string, about: string, show: () => Promise<void>) => void} Asks a read-only browser for the owner's link first. */
function asOwner(title, about, show) {
  if (mayChange()) show();
  else form({title, about, action: 'Show', send: show});
}

/** @param {string} name */
function showCode(name) {
  const show = () => inform(titleOf(name), async () => instructions(await tell('people/show', {name}), false));
  asOwner(titleOf(name), 'Anyone with this code can acknowledge alarms.', show);
}

/** @type {(name: string, seconds: number) => Promise<void>} */
async function changeDelay(name, seconds) {
  const fields = delayFields(seconds ? delayText(seconds) : 'now', await askGroup());
  form({title: `Notification delay for ${name}`, about: '', action: 'Save', fields,
    send: (/** @type {Values} */ {after}) => commit('people/set', {name, after})});
}

/** @type {(name: string, hasLink: boolean) => void} */
function remove(name, hasLink) {
  form({title: `Remove ${name}`, action: 'Remove',
    about: 'This person gets no more notifications, and the buttons in earlier messages stop working.'
      + (hasLink ? ` Removal also revokes the link for ${name}.` : ''),
    send: () => commit('people/remove', {name})});
}

/** @type {(name: string, seconds: number) => Promise<void>} */
export async function edit(name, seconds) {
  const {hasLink, canAddLink} = await askLinks(name);
  const giveAccess = () => asOwner(`Write access for ${name}`, 'Anyone with this link can change limits.', () => links.show(name));
  menu(name, 'Changes apply to all hosts immediately.', [
    ['Change the delay', () => changeDelay(name, seconds)],
    ['Show the code, or ring the phone', () => showCode(name)],
    ...hasLink || canAddLink ? [[hasLink ? 'Show the link with write access' : 'Give write access', giveAccess]] : [],
    ['New code', () => newCode(name)],
    ['Remove', () => remove(name, hasLink)]]);
}
