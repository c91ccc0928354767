import { Command, Option } from 'commander';
import { type CliInvocation, programVersion } from './run-command.ts';
import type { ScormOptions } from './scorm.ts';

/** The options as Commander parses them. `version` is true if `--version` has no value. */
type ParsedOptions = Omit<ScormOptions, 'version'> & { readonly version: ScormOptions['version'] | true };

export function createScormCliCommand(invocation: CliInvocation): Command {
  return new Command('scorm')
    .summary('create a SCORM package')
    .description('Creates a SCORM package for a learning management system (LMS).')
    .usage('[options] <content>')
    .argument('[content]', 'a level ID, an exam ID, or "course"')
    .addOption(
      new Option('--version [version]', 'SCORM version (shows the program version if used alone)')
        .choices(['1.2', '2004'])
        .default('1.2'),
    )
    .option(
      '--language <code>',
      "package title language (en or de); the game itself uses each trainee's browser language",
      'en',
    )
    .option('--out <file>', 'ZIP file to write (default: <content>-scorm-<version>.zip)')
    .action(async (content: string | undefined, { version, ...options }: ParsedOptions, command: Command) => {
      if (content === undefined && version === true) return invocation.output.line(programVersion);
      if (content === undefined) command.error("error: missing required argument 'content'");
      if (version === true) command.error("error: option '--version' requires 1.2 or 2004");
      const { runScormCommand } = await import('./scorm.ts');
      invocation.exitCode = runScormCommand(content, { ...options, version }, invocation.output);
    });
}
