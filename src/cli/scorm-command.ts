import { Command, InvalidArgumentError, Option } from 'commander';
import { translatedLanguageIds } from '#i18n/languages';
import { formatProductVersion } from '#version';
import type { CliInvocation } from './run-command.ts';
import type { ScormOptions } from './scorm.ts';

/** The options as Commander parses them. `version` is true if `--version` has no value. */
type ParsedOptions = Omit<ScormOptions, 'version'> & { readonly version: ScormOptions['version'] | true };

const LANGUAGE_CHOICES = new Intl.ListFormat('en', { type: 'disjunction' }).format(translatedLanguageIds);

function parsePassMark(text: string): number {
  const passMark = /^\d{1,3}$/.test(text) ? Number(text) : 0;
  if (passMark < 1 || passMark > 100)
    throw new InvalidArgumentError(
      'Specify a whole number from 1 to 100. For example, 80 requires 800 points.',
    );
  return passMark;
}

export function createScormCliCommand(invocation: CliInvocation): Command {
  return new Command('scorm')
    .summary('create a SCORM package')
    .description('Creates a SCORM package for a learning management system (LMS).')
    .usage('[options] <content>')
    .argument('[content]', 'a level, module or exam ID, a built-in plan, a plan file, or "course"')
    .addOption(
      new Option('--version [version]', 'SCORM version (shows the program version if used alone)')
        .choices(['1.2', '2004'])
        .default('2004'),
    )
    .option(
      '--language <code>',
      `language of the title and of question reports (${LANGUAGE_CHOICES}); the game uses each trainee's browser language`,
      'en',
    )
    .option(
      '--pass-mark <score>',
      'score from 1 to 100 that passes an exam (default: 70, or 700 points)',
      parsePassMark,
    )
    .option('--one-sitting', 'allow an exam to be taken only once in each LMS attempt')
    .addOption(
      new Option(
        '--grading <version>',
        'lab grading policy; 1 grades by medal alone, as earlier releases did',
      )
        .choices(['1', '2'])
        .default('2'),
    )
    .option('--out <file>', 'ZIP file to write (default: <content>-scorm-<version>.zip)')
    .action(async (content: string | undefined, { version, ...options }: ParsedOptions, command: Command) => {
      if (content === undefined && version === true) return invocation.output.line(formatProductVersion());
      if (content === undefined) command.error("error: missing required argument 'content'");
      if (version === true) command.error("error: option '--version' requires 1.2 or 2004");
      const { runScormCommand } = await import('./scorm.ts');
      invocation.exitCode = await runScormCommand(content, { ...options, version }, invocation.output);
    });
}
