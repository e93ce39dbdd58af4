// What an event of the logbook is about, for the filters of that view.

/** @param {string} kind */
export function topicOf(kind) {
  if (['alarm.raised', 'alarm.cleared', 'alarm.ack', 'alarm.snooze'].includes(kind)) return 'alarms';
  return ['note', 'check'].includes(kind) ? 'notes' : 'changes';
}

/** @param {string} text */
const literal = text => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');

/** @type {(pattern: string, name: string) => boolean} a * stands for any text */
export function matches(pattern, name) {
  const [first, ...rest] = pattern.split('*'), last = rest.pop();
  if (last === undefined) return first === name;
  let from = first.length;
  for (const part of rest) {
    if (!name.includes(part, from)) return false;
    from = name.indexOf(part, from) + part.length;
  }
  return name.startsWith(first) && name.slice(from).endsWith(last);
}

/** @param {string} rule its first word, which may be in quotes, says what it watches */
function subjectOf(rule) {
  const [, quoted, bare] = /^"((?:[^"]|"")*)"|^(\S*)/.exec(rule);
  return bare ?? quoted.replaceAll('""', '"');
}

/**
 * The events that concern a sensor: by one of its ids, by a pattern, by an alarm of its own, or because their sentence names it.
 *
 * @param {{ids: string[], name: string}} sensor
 * @param {LogbookEvent[]} events
 * @param {string[]} allNames so that “Freezer 2” in a sentence is not taken for “Freezer”
 */
export function eventsOf({ids, name}, events, allNames) {
  const longer = allNames.filter(other => other !== name && other.includes(name));
  const withoutOthers = (text = '') => longer.reduce((rest, other) => rest.replaceAll(other, ''), text);
  const isMeant = (/** @type {string} */ subject) => Boolean(subject) && [name, ...ids].some(own => matches(subject, own));
  const ofAlarms = events.filter(one => one.fields.alarm && isMeant(one.fields.sensor)), alarms = new Set(ofAlarms.map(one => one.key));
  const named = new RegExp(`(^|[\\s"“(])${literal(name)}[.,:;"”)]*(\\s|$)`);
  return events.filter(({kind, key, fields}) => {
    const subjects = [kind === 'rule' ? subjectOf(key) : key, fields.sensor, fields.bearer];
    return subjects.some(isMeant) || alarms.has(key) || alarms.has(fields.alarm) || named.test(withoutOthers(fields.summary));
  });
}
