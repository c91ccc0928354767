import { useEffect, useEffectEvent } from 'react';
import type { ConsoleId } from '#levels';
import type { Session } from '#session';

/** A request from outside the server screen to open a console and, optionally, to select an object in it. */
export interface ConsoleRequest {
  readonly id: ConsoleId;
  readonly object?: { readonly kind: string; readonly id: string };
}

/** The desktop opens the window, and the console then selects the object. */
type Recipient = 'desktop' | ConsoleId;

interface Requests {
  /** Requests wait here until their recipient is displayed. The key is `<server>/<recipient>`. */
  readonly pending: Map<string, ConsoleRequest>;
  readonly listeners: Set<() => void>;
}

const requestsBySession = new WeakMap<Session, Requests>();

function getRequests(session: Session): Requests {
  const requests = requestsBySession.get(session) ?? { pending: new Map(), listeners: new Set() };
  requestsBySession.set(session, requests);
  return requests;
}

/** Opens a console on the named server as soon as its desktop is displayed. */
export function requestConsole(session: Session, node: string, request: ConsoleRequest): void {
  const { pending, listeners } = getRequests(session);
  pending.set(`${node}/desktop`, request);
  if (request.object !== undefined) pending.set(`${node}/${request.id}`, request);
  for (const listener of [...listeners]) listener();
}

/** Calls `onRequest` once for each request to this recipient on the named server. */
export function useConsoleRequests(
  session: Session,
  node: string,
  recipient: Recipient,
  onRequest: (request: ConsoleRequest) => void,
): void {
  const handle = useEffectEvent(onRequest);
  useEffect(() => {
    const { pending, listeners } = getRequests(session);
    const key = `${node}/${recipient}`;
    const deliver = () => {
      const request = pending.get(key);
      pending.delete(key);
      if (request !== undefined) handle(request);
    };
    deliver();
    listeners.add(deliver);
    return () => void listeners.delete(deliver);
  }, [session, node, recipient]);
}
