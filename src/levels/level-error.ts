import type { Reason } from '#domain';

/** The level error codes. Each has a message and a suggested fix under `levels-schema:error.<code>`. */
export const levelErrorCodes = [
  'file.missing',
  'file.zip',
  'file.many',
  'file.syntax',
  'file.encoding',
  'file.damaged',
  'file.character',
  'file.large',
  'file.deep',
  'file.empty',
  'file.unreadable',
  'file.extension',
  'file.json',
  'yaml.tab',
  'yaml.fence',
  'yaml.colon',
  'yaml.start',
  'yaml.documents',
  'yaml.duplicate',
  'yaml.anchor',
  'yaml.alias',
  'yaml.repeated',
  'yaml.comment',
  'yaml.quotes',
  'yaml.thousands',
  'yaml.comma',
  'key.unknown',
  'key.unknownMeant',
  'key.missing',
  'value.type',
  'value.number',
  'value.boolean',
  'value.text',
  'value.notOneOf',
  'value.notOneOfMeant',
  'value.range',
  'value.format',
  'value.formatMeant',
  'value.command',
  'value.rule',
  'value.singleLine',
  'name.duplicate',
  'name.unknown',
  'name.unknownMeant',
  'name.folder',
  'name.builtIn',
  'name.notInLevel',
  'device.place',
  'device.kind',
  'raid.drives',
  'raid.bays',
  'power.oneInput',
  'port.unknown',
  'port.unknownMeant',
  'port.occupied',
  'port.doesNotFit',
  'objective.cycle',
  'challenge.objective',
  'challenge.conflict',
  'challenge.noComputers',
  'fault.window',
  'fault.target',
  'fault.flapping',
  'fault.cycles',
  'cluster.duplicateName',
  'cluster.windowsName',
  'cluster.domainName',
  'cluster.equipmentName',
  'cluster.builtInAccount',
  'cluster.invalidSubnet',
  'cluster.smallSubnet',
  'cluster.unusableAddress',
  'cluster.outsideSubnet',
  'cluster.duplicateAddress',
  'cluster.overlap',
  'cluster.noHeartbeat',
  'cluster.unknownOwner',
  'cluster.tooManyServers',
  'cluster.sharedNode',
  'cluster.only2003',
  'cluster.sites',
  'past.refused',
  'past.tooShort',
  'past.busy',
  'text.language',
  'text.missing',
  'text.extra',
  'text.step',
  'text.stepExtra',
  'text.hints',
  'text.twist',
  'text.twistExtra',
  'text.ticketExtra',
  'text.tempting',
  'text.colleague',
  'step.one',
  'expect.one',
] as const;

export type LevelErrorCode = (typeof levelErrorCodes)[number];

/**
 * The keys and indexes that lead to a value in a level's sources. The first element identifies the file:
 * `level`, `solution`, `blunders`, `text` (followed by a language) or `preset` (followed by a name).
 */
export type LevelValuePath = readonly (string | number)[];

/** A position in a file. Lines and columns are 1-based. */
export interface SourceLocation {
  readonly file: string;
  readonly line: number;
  readonly column: number;
}

/** Returns the source location of a value, or of its nearest existing ancestor. */
export type SourceLocator = (path: LevelValuePath) => SourceLocation;

/** An error in a level file. The code selects the message and the suggested fix. */
export interface LevelError extends SourceLocation {
  /** The path of the invalid value within its file, for example `devices[3].model`. */
  readonly path: string;
  readonly code: LevelErrorCode;
  readonly params: Readonly<Record<string, string | number>>;
  /** The engine's reason for rejecting one of the level's commands. */
  readonly because?: Reason;
}

/** Collects a level's errors and resolves their source locations. */
export class LevelErrorCollector {
  readonly list: LevelError[] = [];
  private readonly locate: SourceLocator;

  constructor(locate: SourceLocator) {
    this.locate = locate;
  }

  add(path: LevelValuePath, code: LevelErrorCode, params: LevelError['params'] = {}): void {
    this.list.push({ ...this.locate(path), path: formatValuePath(path), code, params });
  }
}

/** Formats a path without its file prefix, for example `devices[3].model`. */
export function formatValuePath(path: LevelValuePath): string {
  let text = '';
  const inFile = path.slice(path[0] === 'text' || path[0] === 'preset' ? 2 : 1);
  for (const step of inFile) {
    if (typeof step === 'number') text += `[${step}]`;
    else text += text === '' ? step : `.${step}`;
  }
  return text;
}
