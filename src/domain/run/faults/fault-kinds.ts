/** The fault kinds, as keys. Each `*-faults.ts` module adds its own kinds through declaration merging. */
// biome-ignore lint/suspicious/noEmptyInterface: Only an interface supports declaration merging.
export interface FaultKindRegistry {}
