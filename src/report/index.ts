export { type AddressRow, completeAddressPlan, EMPTY_ROW, readAddressPlan } from './address-rows.ts';
export { renderAddressTable } from './address-table.ts';
export { type Cabling, type Link, listPowerFeeds, toCabling, toEnd } from './cabling.ts';
export { drawCabling } from './cabling-diagram.ts';
export type { Html } from './html.ts';
export { type ReportContents, renderReport } from './render-report.ts';
export { countTrials, describePart, describeResult, formatPart, formatPortName } from './trial-text.ts';
export { createWording, type Wording } from './wording.ts';
