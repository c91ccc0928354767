/** A spreadsheet cell. An empty string is an empty cell. */
export type CellValue = string | number | Date;

/** Rows of cells. The first row is the header. */
export type Table = readonly (readonly CellValue[])[];

/** Returns the date whose UTC fields show this date's local time, because spreadsheets have no time zones. */
export const toWallClock = (date: Date): Date => new Date(date.getTime() - date.getTimezoneOffset() * 60_000);
