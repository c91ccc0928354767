/** Returns the letter that identifies an option on both the projector and the ballot. */
export const getOptionLetter = (index: number): string => String.fromCharCode('A'.charCodeAt(0) + index);
