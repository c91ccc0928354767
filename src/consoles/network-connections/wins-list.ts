/** A list of WINS servers and its selection. Duplicate addresses are allowed. */
export interface WinsList {
  readonly servers: readonly string[];
  /** The index of the selected server, or null. */
  readonly selected: number | null;
}

/** Appends a server and selects it. */
export function addWinsServer({ servers }: WinsList, server: string): WinsList {
  return { servers: [...servers, server], selected: servers.length };
}

export function replaceSelectedServer({ servers, selected }: WinsList, server: string): WinsList {
  return { servers: servers.map((each, index) => (index === selected ? server : each)), selected };
}

/** Removes the selected server and selects the next one, or the last one if there is no next. */
export function removeSelectedServer({ servers, selected }: WinsList): WinsList {
  if (selected === null) return { servers, selected };
  const rest = servers.filter((_each, index) => index !== selected);
  return { servers: rest, selected: rest.length === 0 ? null : Math.min(selected, rest.length - 1) };
}

/** Whether the selected server can move up (-1) or down (1). */
export function canMoveSelected({ servers, selected }: WinsList, step: -1 | 1): boolean {
  return selected !== null && servers[selected + step] !== undefined;
}

/** Moves the selected server up (-1) or down (1). Returns the same list if it cannot move any further. */
export function moveSelectedServer(list: WinsList, step: -1 | 1): WinsList {
  const { servers, selected } = list;
  const [server, other] = selected === null ? [] : [servers[selected], servers[selected + step]];
  if (selected === null || server === undefined || other === undefined) return list;
  const order = servers.map((each, index) =>
    index === selected ? other : index === selected + step ? server : each,
  );
  return { servers: order, selected: selected + step };
}
