import { Activity, type ReactNode, useRef, useState } from 'react';
import type { ConsoleId } from '#levels';
import type { Session } from '#session';
import { HelpContext, type HelpTopic } from '../shared/help.ts';
import { KvmScreen } from './kvm-screen.tsx';
import { useServerKeys } from './use-server-keys.ts';
import './desktop.css';

export interface ServerDesktopProps {
  readonly session: Session;
  /** Name of the server to show; null shows nothing but keeps what is open on the others. */
  readonly node: string | null;
  /** The consoles that the level allows. */
  readonly tools: readonly ConsoleId[];
  /** Without it the consoles offer no help. */
  readonly onHelp?: ((topic: HelpTopic) => void) | undefined;
}

interface Visited {
  readonly session: Session;
  readonly nodes: readonly string[];
}

/**
 * The KVM: the screen of one server. Keep it mounted and change `node` to switch between servers: the desktops that
 * were shown before stay as they were, half-filled wizards included.
 */
export function ServerDesktop({ session, node, tools, onHelp }: ServerDesktopProps): ReactNode {
  const [visited, setVisited] = useState<Visited>({ session, nodes: node === null ? [] : [node] });
  const screen = useRef<HTMLDivElement>(null);
  useServerKeys(screen, node !== null);
  let known = visited.session === session ? visited.nodes : [];
  if (node !== null && !known.includes(node)) known = [...known, node];
  if (visited.session !== session || known.length !== visited.nodes.length) {
    setVisited({ session, nodes: known });
  }
  return (
    <div ref={screen} className="kvm" hidden={node === null}>
      {known.map((name) => (
        <Activity key={name} mode={name === node ? 'visible' : 'hidden'}>
          <HelpContext value={onHelp}>
            <KvmScreen session={session} node={name} tools={tools} />
          </HelpContext>
        </Activity>
      ))}
    </div>
  );
}
