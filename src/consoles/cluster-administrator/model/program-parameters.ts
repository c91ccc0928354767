import type { ResourceParameterFields, ResourceTypeName } from '#domain';

/** Identifies the Parameters page of a File Share, Print Spooler or generic resource. */
export type ProgramPage =
  | 'fileShare'
  | 'printSpooler'
  | 'genericApplication'
  | 'genericService'
  | 'genericScript';

const opened = {
  fileShare: { shareName: '', sharePath: '', remark: '', maxUsers: null },
  printSpooler: { spoolDirectory: '', jobCompletionTimeoutS: 160 },
  genericApplication: {
    commandLine: '',
    currentDirectory: '',
    interactWithDesktop: false,
    useNetworkName: false,
  },
  genericService: { serviceName: '', startupParameters: '', useNetworkName: false },
  genericScript: { scriptFilePath: '' },
} as const satisfies Readonly<Record<ProgramPage, ResourceParameterFields>>;

const pages: { readonly [T in ResourceTypeName]?: ProgramPage } = {
  'File Share': 'fileShare',
  'Print Spooler': 'printSpooler',
  'Generic Application': 'genericApplication',
  'Generic Service': 'genericService',
  'Generic Script': 'genericScript',
};

/** Returns the Parameters page for a resource type, or undefined if the type uses none of these pages. */
export function programPage(resourceType: ResourceTypeName): ProgramPage | undefined {
  return pages[resourceType];
}

/** Returns the page's default parameters, overridden by any matching values in `fields`. */
export function programParameters(
  page: ProgramPage,
  fields: ResourceParameterFields,
): ResourceParameterFields {
  const own: ResourceParameterFields = opened[page];
  const typed = Object.entries(fields).filter(([key]) => Object.hasOwn(own, key));
  const trimmed = typed.map(([key, value]) => [key, typeof value === 'string' ? value.trim() : value]);
  return { ...own, ...Object.fromEntries(trimmed) };
}
