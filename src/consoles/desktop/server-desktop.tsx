import { Activity, type ReactNode, useEffect, useRef, useState } from 'react';
import { getGenerationRules } from '#domain/selectors';
import type { ConsoleId } from '#levels';
import type { Session } from '#session';
import { lazyView, RetainedScope } from '#ui';
import { type HelpTopicRef, OpenHelpContext } from '../shared/help.ts';
import { watchFrontConsole } from './desktop-store.ts';
import { KvmScreen } from './kvm-screen.tsx';
import { useFunctionKeyCapture } from './use-function-key-capture.ts';
import './desktop.css';

const Workstation = lazyView(async () => (await import('../workstation/workstation.tsx')).Workstation);
const ManagementWorkstation = lazyView(
  async () => (await import('../workstation/management-workstation.tsx')).ManagementWorkstation,
);

/** The workstation's key among the visited screens. No server has an empty name. */
const WORKSTATION = '';

export interface KvmSwitchProps {
  readonly session: Session;
  /** The name of the server to show. Null hides the screen but preserves all open windows. */
  readonly node: string | null;
  /** Shows a user's workstation instead of a server or, with a current cluster, the administrator's. */
  readonly showsWorkstation?: boolean;
  /** The consoles that the level allows. */
  readonly tools: readonly ConsoleId[];
  /** Opens a help topic. If omitted, the consoles do not offer help. */
  readonly onHelp?: ((topic: HelpTopicRef) => void) | undefined;
  /** Receives the ID of the frontmost console on the server that is shown, or null if none is open. */
  readonly onFrontConsole?: (node: string, id: string | null) => void;
}

interface Visited {
  readonly session: Session;
  readonly nodes: readonly string[];
}

/**
 * The KVM switch, which shows one server's screen. Keep it mounted and change `node` to switch servers.
 * Previously shown desktops keep their state, including unfinished wizards.
 */
export function KvmSwitch(props: KvmSwitchProps): ReactNode {
  const { session, tools, onHelp, onFrontConsole } = props;
  const node = props.showsWorkstation === true ? WORKSTATION : props.node;
  const [visited, setVisited] = useState<Visited>({ session, nodes: node === null ? [] : [node] });
  const Desk = getGenerationRules(session.frame().world).isServerCore ? ManagementWorkstation : Workstation;
  const screen = useRef<HTMLDivElement>(null);
  useFunctionKeyCapture(screen, node !== null);
  useEffect(() => {
    if (node === null || node === WORKSTATION || onFrontConsole === undefined) return;
    return watchFrontConsole(session, node, (id) => onFrontConsole(node, id));
  }, [session, node, onFrontConsole]);
  let known = visited.session === session ? visited.nodes : [];
  if (node !== null && !known.includes(node)) known = [...known, node];
  if (visited.session !== session || known.length !== visited.nodes.length) {
    setVisited({ session, nodes: known });
  }
  return (
    <div ref={screen} className="kvm" hidden={node === null}>
      {known.map((name) => (
        <Activity key={name} mode={name === node ? 'visible' : 'hidden'}>
          <OpenHelpContext value={onHelp}>
            <RetainedScope name={name}>
              {name === WORKSTATION ? (
                <Desk session={session} />
              ) : (
                <KvmScreen session={session} node={name} tools={tools} />
              )}
            </RetainedScope>
          </OpenHelpContext>
        </Activity>
      ))}
    </div>
  );
}
