// The newest values: a tile for each sensor, with its last day as a small line.

import {alarmed, alarmsOf} from './alarms.js';
import {showMenu} from './care.js';
import {colorOf} from './charts.js';
import {$, button, isPhone, make, refill, say} from './dom.js';
import {beginning, lines} from './history.js';
import {growth, HOUSEKEEPING, states} from './kinds.js';
import {askSensors, canonical, countToday, learn, nameOf, newest, sensorOf} from './sensors.js';
import {attempt, changesSent, now} from './server.js';
import {change, focusOn, MOST_CHARTED, RANGES, settle, state, toggled} from './state.js';
import {amount, count, described, isDerived, length, valuesOf} from './units.js';

const MOST = 24, PAGE = 15, FIRST_CHARTED = 3;
const DAY_MS = 86_400_000, SPARK_POINTS = 48, SPARK_HEIGHT = 20, SPARKS_AT_ONCE = 12;
const SVG = 'http://www.w3.org/2000/svg';
const WRONG_CLOCK_S = 60, AGES_S = 20 * 365 * 86_400, RECENTLY_MS = 60_000;
/** The least height of a small line, so that a thermostat's ripple does not look like trouble. */
const CALM = {'°C': 6, '°F': 11};
const tiles = new Map(); // sensor -> its tile, for those that are shown
let sparksFor = '', sparksAt = 0, begin = 0;

/**
 * @param hosts the /status of this peer and the others, which know their sensors that make values up or have none
 * @param shared the sensors that several hosts can receive
 */
export async function refresh(hosts, shared = []) {
  const first = [...new Set([...alarmed(), ...state.favourites])];
  const answer = await askSensors({match: state.match, sort: state.sort, from: state.page * PAGE, limit: MOST, first});
  if (answer.matching > MOST) answer.sensors.length = Math.min(PAGE, answer.sensors.length);
  if (!answer.sensors.length && state.page && answer.matching) return change({page: 0});
  await learn(answer.sensors, [...alarmed(), ...state.sensors ?? []]);
  answer.sensors.sort((a, b) => alarmsOf(b.id).length - alarmsOf(a.id).length);
  follow();
  if (!begin && answer.sensors.length) await attempt(() => choose(answer.sensors));
  await countToday([...new Set([...answer.sensors.map(s => s.id), ...state.sensors ?? []])]);

  const never = state.page ? [] : hosts.flatMap(host => (host.silent_sensors ?? []).map(sensor => ({...sensor, host: host.id})))
    .filter(sensor => sensor.id.toLowerCase().includes(state.match.toLowerCase()));
  const mock = new Set(hosts.flatMap(host => host.mock_sensors ?? []));
  showPages(answer.matching);
  refill($('tiles'), JSON.stringify([answer.sensors.map(s => s.id), never]), () => {
    const before = new Map(tiles);
    tiles.clear();
    answer.sensors.forEach(s => tiles.set(s.id, before.get(s.id) ?? tile(s.id)));
    return [...[...tiles.values()].map(t => t.box), ...never.map(neverSeen)];
  });
  answer.sensors.forEach(sensor => update(tiles.get(sensor.id), sensor, sensor.ids.some(id => mock.has(id))));
  answer.sensors.forEach(sensor => showReceivers(tiles.get(sensor.id), shared.findLast(one => sensor.ids.includes(one.id) && one.hosts.length)
    ?? shared.find(one => sensor.ids.includes(one.id))));
  $('empty').hidden = answer.matching + never.length > 0;
  say($('empty'), state.match ? 'No sensor has this in its name.' : 'No readings yet. The tile of a sensor appears here with its first reading.');
  if (await attempt(() => refreshSparks(answer.sensors))) sparksFor = ''; // the next round tries again
}

/** Keeps the choice of sensors right when they are joined or hidden. */
function follow() {
  const current = ids => [...new Set(ids.map(canonical))].filter(id => !sensorOf(id)?.hidden || alarmsOf(id).length);
  const [sensors, favourites] = [current(state.sensors ?? []), current(state.favourites)];
  if (String(favourites) !== String(state.favourites)) settle({favourites});
  if (String(sensors) === String(state.sensors ?? [])) return;
  settle({sensors: sensors.length ? sensors : null});
  if (!sensors.length) begin = 0; // choose again
}

/** What is charted at first: the sensors in alarm, or else some that are alive; and a day, or less if the record is younger, or more if all is older. */
async function choose(sensors) {
  begin = await beginning(sensors.map(s => s.id));
  const living = sensors.filter(s => !s.quiet_since && s.age_seconds > -WRONG_CLOCK_S && s.age_seconds < DAY_MS / 1000);
  const inAlarm = living.filter(s => alarmsOf(s.id).length), newestFirst = [...sensors].sort((a, b) => a.age_seconds - b.age_seconds);
  const chosen = [inAlarm, living, newestFirst].find(some => some.length).slice(0, FIRST_CHARTED);
  const seconds = Math.min((now() - begin) / 1000, Math.max(DAY_MS / 1000, living.length ? 0 : 2 * chosen[0].age_seconds));
  settle({sensors: state.sensors ?? chosen.map(s => s.id), range: state.range ?? Object.keys(RANGES).find(name => RANGES[name] >= seconds) ?? 'all'});
}

function showPages(matching) {
  const pages = matching > MOST ? Math.ceil(matching / PAGE) : 1;
  $('finder').hidden = pages < 2 && !state.match && state.sort === 'name';
  $('tiles').classList.toggle('many', pages > 1 || state.favourites.length > 0);
  say($('sensor-count'), matching === 1 ? '1 sensor' : count(matching) + ' sensors');
  $('previous').disabled = state.page === 0;
  $('next').disabled = state.page + 1 >= pages;
  $('pages').hidden = pages < 2;
  say($('page'), `${state.page + 1} of ${count(pages)}`);
}

function tile(id) {
  const t = {
    name: make('button', {type: 'button', class: 'name', title: 'Show or hide in the charts'}, make('i', {class: 'swatch'}), make('span')),
    menu: button('⋯', () => showMenu(id), {class: 'menu-button'}),
    star: make('button', {type: 'button', class: 'star', 'aria-label': 'Favourite: ' + id}, '★'),
    age: make('span', {class: 'age'}), big: make('b'), unit: make('span'), more: make('p', {class: 'more'}), via: make('p', {class: 'via'}),
    path: document.createElementNS(SVG, 'path'), sequence: 0, grewAt: 0,
  };
  const svg = document.createElementNS(SVG, 'svg');
  svg.setAttribute('viewBox', `0 0 ${SPARK_POINTS} ${SPARK_HEIGHT}`);
  svg.setAttribute('preserveAspectRatio', 'none');
  svg.setAttribute('aria-hidden', 'true');
  svg.append(t.path);
  t.box = make('li', {class: 'tile', 'data-sensor': id}, make('h3', {}, t.name, t.star, t.menu), t.age, make('p', {class: 'big'}, t.big, ' ', t.unit), t.more, t.via, svg);
  t.name.addEventListener('click', () => isPhone() ? focusOn(id) : change({sensors: toggled(state.sensors ?? [], id).slice(-MOST_CHARTED)}));
  t.star.addEventListener('click', () => change({favourites: toggled(state.favourites, id)}));
  return t;
}

function neverSeen({id, source, reason, host}) {
  return make('li', {class: 'tile never', 'data-sensor': id}, make('h3', {}, id), make('span', {class: 'age'}, 'on ' + host),
    make('p', {class: 'big'}, 'no reading yet'), make('p', {class: 'more'}, source + (reason ? ': ' + reason : '')));
}

/** What stands behind the large number. Nobody takes °C for anything but the temperature, but 30 % may be the moisture of soil. */
function named(name) {
  const {label, unit} = described(name);
  return ['temperature_c', 'humidity_pct', 'pressure_hpa'].includes(name) ? unit : `${unit} ${label}`.trim();
}

/** A further value in small print. */
function small(id, name, v) {
  const {text, kind} = newest(id, name), {label, unit} = described(name);
  if (kind === 'word') return label.toLowerCase().endsWith('ok') ? label.slice(0, -2) + text : `${label}: ${text.toLowerCase()}`;
  return kind === 'today' ? `${label} ${text}\u00a0${unit} today` : (['humidity_pct', 'pressure_hpa'].includes(name) ? '' : label + ' ') + amount(v, name);
}

function update(t, sensor, isMock) {
  const alarms = alarmsOf(sensor.id), asked = [...state.quantities ?? [], alarms[0]?.quantity];
  const values = valuesOf(sensor).filter(([name]) => !isDerived(sensor, name) || asked.includes(name));
  const main = values.find(([name]) => name === alarms[0]?.quantity) ?? values.find(([name]) => !HOUSEKEEPING.test(name)) ?? values[0];
  const shown = main && newest(sensor.id, main[0]), about = main && described(main[0]);
  [t.main, t.kind] = [main?.[0], shown?.kind];
  say(t.name.lastChild, nameOf(sensor.id));
  t.menu.setAttribute('aria-label', 'More for ' + nameOf(sensor.id));
  say(t.big, shown?.text ?? 'no value');
  say(t.unit, t.kind === 'number' ? named(t.main) : t.kind === 'today' ? about.unit : '');
  say(t.more, [...t.kind === 'today' ? [`${about.label} today`, `counter\u00a0${amount(main[1], t.main)}`] : t.kind === 'word' && /^O(n|ff)$/.test(shown.text) ? [about.label] : [],
    ...values.filter(pair => pair !== main).map(pair => small(sensor.id, ...pair))].join(' · '));
  t.more.title = t.more.textContent;
  const [text, trouble] = age(t, sensor);
  say(t.age, (alarms.length ? 'Alarm · ' : '') + text + (isMock ? ' · made up' : ''));
  t.box.classList.toggle('quiet', trouble);
  t.box.classList.toggle('alarm', alarms.length > 0);
  const chosen = (state.sensors ?? []).includes(sensor.id);
  t.name.setAttribute('aria-pressed', String(chosen));
  t.name.firstChild.style.background = chosen && colorOf(sensor.id) ? `var(${colorOf(sensor.id)})` : '';
  t.star.setAttribute('aria-pressed', String(state.favourites.includes(sensor.id)));
}

function showReceivers({via}, shared) {
  const {kind, hosts = [], lost = [], only_one_left: isLast = false} = shared ?? {};
  say(via, !hosts.length ? '' : `${kind} by ${isLast ? 'only ' : kind === 'polled' && hosts.length > 1 ? 'one of ' : ''}${hosts.join(', ')}`);
  via.title = lost.length ? 'No longer by ' + lost.join(', ') : '';
  via.classList.toggle('last', isLast);
}

/** How old the newest reading is, and whether something is wrong with the sensor. */
function age(t, {sequence, age_seconds: old, quiet_since: quiet}) {
  if (t.sequence && sequence > t.sequence) t.grewAt = now();
  t.sequence = sequence;
  if (old > AGES_S) return ['clock was not set', true];
  if (old < -WRONG_CLOCK_S) return [`clock ${length(-old)} ahead`, true];
  if (quiet && now() - t.grewAt < RECENTLY_MS) return [`sends times of ${length(old)} ago`, true];
  return quiet ? [`quiet for ${length(old)}`, true] : [length(old) + ' ago', false];
}

async function refreshSparks(sensors) {
  const key = sensors.map(s => s.id + ' ' + tiles.get(s.id).main).join() + changesSent(), span = {from: Math.max(begin, now() - DAY_MS), to: now()};
  if (!sensors.length || key === sparksFor && now() - sparksAt < Math.max(10_000, (span.to - span.from) / SPARK_POINTS)) return;
  [sparksFor, sparksAt] = [key, now()];
  for (let i = 0; i < sensors.length; i += SPARKS_AT_ONCE) {
    const some = sensors.slice(i, i + SPARKS_AT_ONCE).map(s => [s.id, tiles.get(s.id)]).filter(([, t]) => t?.main);
    if (!some.length) continue;
    const {lines: found} = await lines(some.map(([id]) => id), [...new Set(some.map(([, t]) => t.main))], span, SPARK_POINTS);
    some.forEach(([id, t]) => t.path.setAttribute('d', found[id]?.[t.main] ? spark(found[id][t.main], newest(id, t.main)?.kind, t.main) : ''));
  }
}

function spark(line, kind, quantity) {
  if (kind === 'word') return bars(states(line).map(one => one && Number(one.on)));
  if (kind !== 'today') return drawn(line, CALM[described(quantity).unit] ?? 0);
  const at = [...line.mean.keys()].filter(i => Number.isFinite(line.mean[i])), grown = new Map(growth({at, min: at.map(i => line.min[i]), max: at.map(i => line.max[i])}));
  return bars(Array.from(line.mean, (v, i) => grown.get(i) ?? null));
}

/** A stroke for each part that has a value. */
function bars(values) {
  const greatest = Math.max(...values) || 1;
  return values.map((v, i) => v === null ? '' : `M${((i + 0.5) * SPARK_POINTS / values.length).toFixed(1)} ${SPARK_HEIGHT - 2}v${(-(SPARK_HEIGHT - 4) * v / greatest).toFixed(1)}`).join('');
}

/** The path of a line: it starts again after each gap. */
function drawn({mean, least: lowest, greatest}, leastHeight) {
  const height = Math.max(greatest - lowest, leastHeight) || 1, least = (lowest + greatest - height) / 2;
  let path = '', isDown = false;
  mean.forEach((v, i) => {
    if (v === null) isDown = false;
    if (!Number.isFinite(v)) return;
    const point = `${(i * SPARK_POINTS / mean.length).toFixed(1)} ${(SPARK_HEIGHT - 2 - (SPARK_HEIGHT - 4) * (v - least) / height).toFixed(1)}`;
    path += isDown ? 'L' + point : `M${point}L${point}`; // a line of no length is a dot
    isDown = true;
  });
  return path;
}

export function listen() {
  $('match').value = state.match;
  $('sort').value = state.sort;
  $('match').addEventListener('input', () => change({match: $('match').value.trim(), page: 0}));
  $('sort').addEventListener('change', () => change({sort: $('sort').value, page: 0}));
  $('previous').addEventListener('click', () => change({page: state.page - 1}));
  $('next').addEventListener('click', () => change({page: state.page + 1}));
}
