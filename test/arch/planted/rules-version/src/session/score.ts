type Run = { simVersion: number };

export const isEarly = (run: Run) => run.simVersion < 15;
export const isFourteen = ({ simVersion }: Run) => simVersion === 14;
export const isSame = (a: Run, b: Run) => a.simVersion === b.simVersion;
