import { loadLevel } from 'virtual:levels';
import { type ReactNode, StrictMode, useState } from 'react';
import { createRoot } from 'react-dom/client';
import { setI18n } from 'react-i18next';
import { KvmSwitch, ReadOnlyClusterAdministrator } from '#consoles';
import { getLanguageById, i18n, initI18n, loadTranslations } from '#i18n';
import { ms } from '#kernel';
import { createSession, type Session } from '#session';
import '#ui/shell.css';
import '#ui/console.css';

/**
 * The query string configures the page: `?lang=de&node=NODE1&steps=23&pace=60&view=state`. `steps` is the
 * number of level 01 solution steps to play first. `pace` is simulated seconds per real second.
 */
const query = new URLSearchParams(location.search);

/** The servers whose screens can be selected. */
const servers = ['NODE1', 'NODE2'] as const;

function Page({ session }: { session: Session }): ReactNode {
  const [node, setNode] = useState<string | null>(query.get('node') ?? 'NODE1');
  if (query.get('view') === 'state') return <ReadOnlyClusterAdministrator world={session.frame().world} />;
  return (
    <div style={{ display: 'flex', flexDirection: 'column', blockSize: '100%' }}>
      <nav aria-label="Servers">
        {servers.map((name) => (
          <button key={name} type="button" onClick={() => setNode(name)}>
            {`Go to ${name}`}
          </button>
        ))}
      </nav>
      <div style={{ flex: 1, minBlockSize: 0 }}>
        <KvmSwitch session={session} node={node} tools={session.level.tools} />
      </div>
    </div>
  );
}

async function start(): Promise<void> {
  await initI18n(getLanguageById(query.get('lang') ?? 'en').id);
  await loadTranslations('game', 'consoles');
  setI18n(i18n);
  const level = await loadLevel('01-first-cluster');
  const session = createSession({ level, seed: 7 });
  play(session, Number(query.get('steps') ?? 0));
  Object.assign(window, { session });
  const root = document.getElementById('app');
  if (root === null) throw new Error('The page has no #app.');
  createRoot(root).render(
    <StrictMode>
      <Page session={session} />
    </StrictMode>,
  );
  const pace = Number(query.get('pace') ?? 1);
  setInterval(() => session.advanceTo(ms(session.frame().world.now + 100 * pace)), 100);
}

/** Plays the first steps of the reference solution, each as soon as the engine accepts it. */
function play(session: Session, steps: number): void {
  for (const { command } of session.level.reference.slice(0, steps)) {
    for (let waits = 0; !session.query(command).ok && waits < 5000; waits += 1) {
      const next = session.nextEventAt();
      if (next === null) break;
      session.advanceTo(next);
    }
    const result = session.submit(command, 'script');
    if (!result.ok) throw new Error(`${JSON.stringify(command)}: ${result.reason}`);
  }
  session.advanceTo(ms(session.frame().world.now + 1000 * Number(query.get('wait') ?? 0)));
}

void start();
