/** A deliberate type error that the compiler must report. */
export const count: number = 'three';
