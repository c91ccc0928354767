export type UrlValues = Readonly<Record<string, unknown>>;

const encode = (value: unknown): string => encodeURIComponent(String(value));

/** Fills in a path's parameters and appends a query. A Boolean is a flag, which is either present or absent. */
export function formatUrl(path: string, params: UrlValues, query: UrlValues = {}): string {
  const pathname = path.replace(/:(\w+)/g, (_, name: string) => encode(params[name]));
  const search = Object.entries(query)
    .filter(([, value]) => value !== undefined && value !== false)
    .map(([name, value]) => (value === true ? name : new URLSearchParams({ [name]: String(value) })))
    .join('&');
  return search === '' ? pathname : `${pathname}?${search}`;
}
