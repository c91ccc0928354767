import { Command, Option } from 'commander';
import type { EvidenceCommandOptions } from './evidence.ts';
import type { ValidateQuestionsOptions } from './items.ts';
import { createIntegerParser, parseDurationMs } from './option-parsers.ts';
import type { JsonOption } from './output.ts';
import type { PlayOptions } from './play.ts';
import type { CliInvocation } from './run-command.ts';
import type { ScenarioOptions } from './scenario.ts';
import type { StressOptions } from './stress.ts';
import type { LevelsOptions } from './validate-levels.ts';
import type { YearOptions } from './year.ts';

const json = () => new Option('--json', 'print the result as JSON');
const cluster = () => new Option('--cluster <file>', 'build the cluster that a YAML file describes');
const data = () => new Option('--data <folder>', 'data folder with custom exams, questions and levels');

/** Defines the `sim` command. Each action imports its code lazily, so that help does not load the engine. */
export function createSimCliCommand(invocation: CliInvocation): Command {
  const sim: Command = new Command('sim')
    .summary('run the simulator without a browser')
    .description('Runs the Cluster Room simulator without a browser.')
    .action(() => sim.help({ error: true }));
  addRunCommands(sim, invocation);
  addStressCommand(sim, invocation);
  addYearCommand(sim, invocation);
  addValidationCommands(sim, invocation);
  addReferenceCommands(sim, invocation);
  return sim;
}

function addRunCommands(sim: Command, invocation: CliInvocation): void {
  sim
    .command('play')
    .description(
      'Play a level, resume a saved run or rehearse on a described cluster, and then print the results.',
    )
    .argument('[level]', 'level ID or folder; required unless you use --from or --cluster')
    .addOption(new Option('--solution', "play the level's reference solution").conflicts('commands'))
    .option('--commands <file>', 'run the commands from a YAML file')
    .addOption(
      new Option('--from <save>', 'resume a run saved by any release').conflicts(['seed', 'solution']),
    )
    .addOption(cluster().conflicts(['from', 'seed', 'solution', 'helpFrom']))
    .option(
      '--report <file>',
      'write the runbook as HTML, for a described cluster with its diagram and failure test',
    )
    .option('--seed <number>', 'random seed', createIntegerParser(0, 0xffffffff), 1)
    .option('--until <duration>', 'stop at this simulated time, such as 90m', parseDurationMs)
    .option('--help-from <duration>', 'from this simulated time on, do only what Help says', parseDurationMs)
    .option('--save <file>', 'write the run to a save file for the game, replay, stress or --from')
    .addOption(json())
    .addHelpText(
      'after',
      '\nExit codes: 0 = level completed, 1 = level not completed, 2 = invalid input.\nWith --cluster, 1 means that a step was rejected.',
    )
    .action(async (level: string | undefined, options: PlayOptions) => {
      const { cluster: file } = options;
      invocation.exitCode =
        level === undefined && file !== undefined
          ? (await import('./rehearse.ts')).runRehearsal(file, options, invocation.output)
          : await (await import('./play.ts')).runPlayCommand(level, options, invocation.output);
    });
  sim
    .command('replay')
    .description(
      'Replay a saved run and verify its hashes. A run that uses older rules is migrated instead of replayed.',
    )
    .argument('<file>', 'problem report, or save file from any release')
    .addOption(json())
    .addHelpText('after', '\nExit codes: 0 = valid file, 2 = invalid file.')
    .action(async (file: string, options: JsonOption) => {
      const { runReplayCommand: replay } = await import('./replay.ts');
      invocation.exitCode = await replay(file, options, invocation.output);
    });
  sim
    .command('scenario')
    .description('Run test scenarios.')
    .argument('<paths...>', 'YAML files, or folders that contain them')
    .option('--only <id>', 'run only the specified scenario')
    .option('--objective <id>', 'run only the scenarios for this exam objective')
    .option('--trace', 'print every event and all prompt output')
    .addOption(json())
    .addHelpText(
      'after',
      '\nExit codes: 0 = all scenarios passed, 1 = at least one scenario failed, 2 = invalid file.',
    )
    .action(async (paths: string[], options: ScenarioOptions) => {
      const { runScenarioCommand } = await import('./scenario.ts');
      invocation.exitCode = runScenarioCommand(paths, options, invocation.output);
    });
}

function addStressCommand(sim: Command, invocation: CliInvocation): void {
  sim
    .command('stress')
    .description(
      'Fail each part of a saved run or a described cluster in turn, and print the downtime that each failure causes.',
    )
    .option('--from <save>', 'save file from any release; the run can be finished')
    .addOption(cluster().conflicts('from'))
    .option(
      '--limit <duration>',
      'length of each trial, such as 4h (default: 1h, or the repair time in a design challenge)',
      parseDurationMs,
    )
    .addOption(json())
    .addHelpText('after', '\nExit codes: 0 = the test ran, 2 = invalid input.')
    .action(async (options: StressOptions) => {
      const { runStressCommand } = await import('./stress.ts');
      invocation.exitCode = await runStressCommand(options, invocation.output);
    });
}

function addYearCommand(sim: Command, invocation: CliInvocation): void {
  sim
    .command('year')
    .description("Operate a challenge's reference design for a year, and then print what happened.")
    .argument('<level>', 'ID or folder of a design challenge')
    .option('--seed <number>', 'random seed', createIntegerParser(0, 0xffffffff), 1)
    .addOption(
      new Option(
        '--operator <kind>',
        'scripted applies each stored fix after ten minutes, idle does nothing, and the others add one bad habit to scripted',
      )
        .choices([
          'scripted',
          'idle',
          'wrong-answers',
          'always-approves',
          'always-defers',
          'always-refuses',
          'no-spares',
          'ignores-alerts',
          'no-windows',
        ])
        .default('scripted'),
    )
    .option('--design <id>', 'ID of a reference or faulty design', 'solution')
    .option('--save <file>', 'write the run to a save file')
    .addOption(json())
    .addHelpText('after', '\nExit codes: 0 = the target was met, 1 = it was missed, 2 = invalid input.')
    .action(async (level: string, options: YearOptions) => {
      const { runYearCommand } = await import('./year.ts');
      invocation.exitCode = runYearCommand(level, options, invocation.output);
    });
}

function addValidationCommands(sim: Command, invocation: CliInvocation): void {
  sim
    .command('levels')
    .description('Validate levels against the simulator, and list their dead ends.')
    .argument('[levels...]', 'level IDs or folders (default: all built-in levels)')
    .option(
      '--seeds <count>',
      'number of seeds for testing the reference solution',
      createIntegerParser(1, 9999),
    )
    .option('--laws', 'also check the laws of scoring on every variant')
    .addHelpText('after', '\nExit codes: 0 = all levels passed, 1 = a level failed, 2 = invalid file.')
    .action(async (levels: string[], options: LevelsOptions) => {
      const { runLevelsCommand } = await import('./validate-levels.ts');
      invocation.exitCode = runLevelsCommand(levels, options, invocation.output);
    });
  sim
    .command('items')
    .description('Validate answer keys and exams, and then show the coverage of each exam objective.')
    .argument('[files...]', 'question files (default: all)')
    .option('--only <id>', 'validate only the specified question')
    .option('--keys-only', 'skip the slower quality checks of each question')
    .option('--explain', 'show each exhibit and the step at which each incorrect option fails')
    .addOption(data())
    .addHelpText(
      'after',
      '\nExit codes: 0 = success, 1 = incorrect answer key or built-in quality error, 2 = invalid file.',
    )
    .action(async (files: string[], options: ValidateQuestionsOptions) => {
      const { runValidateQuestionsCommand: items } = await import('./items.ts');
      invocation.exitCode = await items(files, options, invocation.output);
    });
  sim
    .command('evidence')
    .description('Verify an exam result and its signature.')
    .argument('<file>', 'evidence file')
    .option('--key <key>', 'public key or URL of the class server that hosted the exam')
    .addOption(data())
    .addHelpText(
      'after',
      '\nExit codes: 0 = verification succeeded, 1 = verification failed, 2 = invalid file.',
    )
    .action(async (file: string, options: EvidenceCommandOptions) => {
      const { runEvidenceCommand: evidence } = await import('./evidence.ts');
      invocation.exitCode = await evidence(file, options, invocation.output);
    });
}

function addReferenceCommands(sim: Command, invocation: CliInvocation): void {
  sim
    .command('commands')
    .description('List each simulator command with its fields and its location in the game.')
    .addOption(json())
    .action(async (options: JsonOption) => {
      const { printCommandReference: listCommands } = await import('./list-commands.ts');
      invocation.exitCode = listCommands(options, invocation.output);
    });
  sim
    .command('coverage')
    .description('List the scenarios and tests that cover each fact.')
    .addOption(json())
    .addHelpText('after', '\nExit codes: 0 = every fact is tested or exempt, 1 = coverage is incomplete.')
    .action(async (options: JsonOption) => {
      const { runCoverageCommand: coverage } = await import('./coverage/coverage.ts');
      invocation.exitCode = coverage(options, invocation.output);
    });
  sim
    .command('fact')
    .description('Show the details of a fact, including its confidence level and public sources.')
    .argument('[ids...]', 'fact IDs such as P-16, or prefixes such as P (default: list the prefixes)')
    .action(async (ids: string[]) => {
      const { runFactCommand: fact } = await import('./coverage/fact.ts');
      invocation.exitCode = fact(ids, invocation.output);
    });
}
