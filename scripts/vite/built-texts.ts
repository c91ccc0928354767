/** Loaders for the content that the build embeds as JSON: levels, the question bank and question labs. */
export { compiledText } from '../../src/cli/compiled-text.ts';
export { readRooms } from '../../src/cli/items/read-rooms.ts';
export { readStock } from '../../src/cli/items/read-stock.ts';
