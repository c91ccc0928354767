import open from 'open';

/** Opens a URL in the default browser. If that fails, the user can still use the printed URL. */
export const openBrowser = (url: string): Promise<unknown> => open(url).catch(() => {});
