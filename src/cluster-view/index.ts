export { type Disclosure, fullDisclosure, getLevelDisclosure } from './disclosure.ts';
export { isSameSelection, type Selection } from './selection.ts';
