/** Returns the name of the batch file that started the program, such as `Teach.cmd`, or null. */
export const getLauncher = (): string | null => process.env['CLUSTER_ROOM_LAUNCHER'] || null;

/** A launcher appends its own data folder to the user's arguments, which can name a different one. */
export const withLauncherDefaults = (args: readonly string[]): readonly string[] =>
  getLauncher() !== null && args[0] === 'class' && args.at(-2) === '--data'
    ? args.with(-2, '--default-data')
    : args;
