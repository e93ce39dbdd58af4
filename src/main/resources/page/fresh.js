// A browser that goes back or restores a tab takes the files that it has kept, without asking. They may be from before an upgrade.
// A reload makes it ask. This file imports nothing, so that it runs even if the others do not fit the page.
const [visit] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
const wasDiscarded = 'wasDiscarded' in document && document.wasDiscarded;
if (visit?.type === 'back_forward' || wasDiscarded) {
  location.reload();
}
