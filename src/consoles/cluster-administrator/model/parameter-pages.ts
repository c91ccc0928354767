import type { ResourceParameterFields, ResourceTypeName } from '#domain';

/** Identifies the Parameters page of a File Share, Print Spooler or generic resource. */
export type ParameterPageId =
  | 'fileShare'
  | 'printSpooler'
  | 'genericApplication'
  | 'genericService'
  | 'genericScript';

const defaultParameters = {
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
} as const satisfies Readonly<Record<ParameterPageId, ResourceParameterFields>>;

const pages: { readonly [T in ResourceTypeName]?: ParameterPageId } = {
  'File Share': 'fileShare',
  'Print Spooler': 'printSpooler',
  'Generic Application': 'genericApplication',
  'Generic Service': 'genericService',
  'Generic Script': 'genericScript',
};

/** Returns the Parameters page for a resource type, or undefined if the type uses none of these pages. */
export function findParameterPageId(resourceType: ResourceTypeName): ParameterPageId | undefined {
  return pages[resourceType];
}

/** Returns the page's default parameters, overridden by any matching values in `fields`. */
export function withPageParameterDefaults(
  page: ParameterPageId,
  fields: ResourceParameterFields,
): ResourceParameterFields {
  const defaults: ResourceParameterFields = defaultParameters[page];
  const typed = Object.entries(fields).filter(([key]) => Object.hasOwn(defaults, key));
  const trimmed = typed.map(([key, value]) => [key, typeof value === 'string' ? value.trim() : value]);
  return { ...defaults, ...Object.fromEntries(trimmed) };
}
