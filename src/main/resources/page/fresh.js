// A browser that goes back or restores a tab takes the files that it has kept, without asking. They may be from before an upgrade.
// A reload makes it ask. This file is not a module, so that it runs before the modules are loaded: the browser would drop those
// that the reload interrupts, and fetch them in full.
const [visit] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
const wasDiscarded = 'wasDiscarded' in document && document.wasDiscarded;
if (visit?.type === 'back_forward' || wasDiscarded) {
  location.reload();
}
