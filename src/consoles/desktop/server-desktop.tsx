import { Activity, type ReactNode, useRef, useState } from 'react';
import type { ConsoleId } from '#levels';
import type { Session } from '#session';
import { type HelpTopicRef, OpenHelpContext } from '../shared/help.ts';
import { KvmScreen } from './kvm-screen.tsx';
import { useFunctionKeyCapture } from './use-function-key-capture.ts';
import './desktop.css';

export interface KvmSwitchProps {
  readonly session: Session;
  /** The name of the server to show. Null hides the screen but preserves all open windows. */
  readonly node: string | null;
  /** The consoles that the level allows. */
  readonly tools: readonly ConsoleId[];
  /** Opens a help topic. If omitted, the consoles do not offer help. */
  readonly onHelp?: ((topic: HelpTopicRef) => void) | undefined;
}

interface Visited {
  readonly session: Session;
  readonly nodes: readonly string[];
}

/**
 * The KVM switch, which shows one server's screen. Keep it mounted and change `node` to switch servers.
 * Previously shown desktops keep their state, including unfinished wizards.
 */
export function KvmSwitch({ session, node, tools, onHelp }: KvmSwitchProps): ReactNode {
  const [visited, setVisited] = useState<Visited>({ session, nodes: node === null ? [] : [node] });
  const screen = useRef<HTMLDivElement>(null);
  useFunctionKeyCapture(screen, node !== null);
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
            <KvmScreen session={session} node={name} tools={tools} />
          </OpenHelpContext>
        </Activity>
      ))}
    </div>
  );
}
