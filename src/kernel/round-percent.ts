/**
 * Rounds a percentage to the nearest tenth, and a half away from zero. `toPrecision` removes the floating-point error
 * that would otherwise round the same value differently, depending on how it was calculated.
 */
export const roundPercent = (percent: number): number =>
  (Math.sign(percent) * Math.round(Number(Math.abs(percent * 10).toPrecision(12)))) / 10;
