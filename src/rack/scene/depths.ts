/** The drawing order in the room, from back to front. */
export const DEPTH = {
  wall: 0,
  rack: 1,
  device: 2,
  part: 3,
  cable: 4,
  highlightedCable: 5,
  label: 6,
  led: 7,
  flashingLed: 8,
  looseCable: 9,
  outline: 10,
  held: 11,
  tooltip: 12,
} as const;
