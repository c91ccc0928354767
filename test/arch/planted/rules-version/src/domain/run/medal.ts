export const beganUnder = (world: { simVersion: number }) => world.simVersion;
