const MODULE_PARTS = ['introduction', 'check'] as const;

/** The parts of a module that surround its labs. */
export type ModulePart = (typeof MODULE_PARTS)[number];

/** A page of an introduction or a check. */
export interface ModuleRoute {
  readonly screen: 'learn';
  readonly moduleId: string;
  readonly part: ModulePart;
  /** Counted from 1. */
  readonly page: number;
  /** The URL of the class page that opened the module. It takes the place of the next step on the path. */
  readonly back: string | null;
  /** Whether an instructor is presenting the module, which enlarges the text and records no progress. */
  readonly isPresented: boolean;
}

export const moduleRoute = (
  moduleId: string,
  part: ModulePart,
  options: Partial<Pick<ModuleRoute, 'page' | 'back' | 'isPresented'>> = {},
): ModuleRoute => ({ screen: 'learn', moduleId, part, page: 1, back: null, isPresented: false, ...options });

export function parseModuleRoute(parts: readonly string[], query: URLSearchParams): ModuleRoute | null {
  const [moduleId, partName = 'introduction', page = '1', ...rest] = parts;
  const part = MODULE_PARTS.find((one) => one === partName);
  if (moduleId === undefined || part === undefined || !/^[1-9]\d?$/.test(page) || rest.length > 0)
    return null;
  const back = query.get('back');
  return moduleRoute(moduleId, part, {
    page: Number(page),
    back: back?.startsWith('#/') === true ? back : null,
    isPresented: query.has('present'),
  });
}

export function moduleHref({ moduleId, part, page, back, isPresented }: ModuleRoute): string {
  const query = [isPresented && 'present', back !== null && `back=${encodeURIComponent(back)}`].filter(
    Boolean,
  );
  return `#/learn/${moduleId}/${part}/${page}${query.length === 0 ? '' : `?${query.join('&')}`}`;
}
