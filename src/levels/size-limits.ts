/** The maximum number of devices and computers in a level's starting state. */
export const levelSizeLimits = { devices: 40, computers: 8 } as const;
