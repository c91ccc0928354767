export const isEarly = (run: { simVersion: number }) => run.simVersion < 15;
