import { getToolUrls, INVITATION_HOURS, RegistrationStore } from '#server';
import { dataFolderOf, openDatabaseAndRun, type StorageOptions } from './class-storage.ts';
import { readLtiFile } from './lti-file.ts';
import { exitCodes, type Output, reportUsageError } from './output.ts';

/** Runs a task on the registrations, even while the server is running. Returns the task's exit code. */
function withRegistrations(
  options: StorageOptions,
  output: Output,
  task: (registrations: RegistrationStore) => Promise<number>,
): Promise<number> {
  return openDatabaseAndRun(options, 'shared', output, async (database) => {
    const exitCode = await task(new RegistrationStore(database));
    await database.close();
    return exitCode;
  });
}

export async function runLtiRegisterCommand(options: StorageOptions, output: Output): Promise<number> {
  const folder = dataFolderOf(options);
  const file = readLtiFile(folder, output);
  if (!file.ok) return file.error;
  if (file.value === null)
    return reportUsageError(output, {
      message: `LTI is not enabled because ${folder} does not contain lti.json.`,
      remedy:
        'Create the file with the public URL of the server, as in {"address": "https://room.example.org/"}, and restart the server.',
    });
  const { register } = getToolUrls(file.value);
  return withRegistrations(options, output, async (registrations) => {
    output.line(`Enter this URL in your LMS as the dynamic registration URL:
  ${register}${await registrations.createInvitation()}
The URL registers one platform and expires in ${INVITATION_HOURS} hours. Share it only with the LMS administrator.`);
    return exitCodes.ok;
  });
}

export const runLtiListCommand = (options: StorageOptions, output: Output): Promise<number> =>
  withRegistrations(options, output, async (registrations) => {
    const entries = (await registrations.list()).map(({ id, created, platform }) => {
      const { deployments: _, ...settings } = platform;
      const lines = Object.entries(settings).map(([key, value]) => `  ${key}: ${JSON.stringify(value)}`);
      return [`${id} (registered on ${new Date(created).toISOString().slice(0, 10)})`, ...lines].join('\n');
    });
    output.line(
      entries.join('\n') || 'No platform has registered itself. Entries in lti.json are not listed.',
    );
    return exitCodes.ok;
  });

export const runLtiRemoveCommand = (id: string, options: StorageOptions, output: Output): Promise<number> =>
  withRegistrations(options, output, async (registrations) => {
    if (!(await registrations.remove(id)))
      return reportUsageError(output, {
        message: `There is no registration with the ID ${id}.`,
        remedy: 'To see the IDs, run "npx cluster-room class lti-list".',
      });
    output.line(
      'The registration was removed. The platform can no longer launch activities or receive grades.',
    );
    return exitCodes.ok;
  });
