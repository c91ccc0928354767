import { useEffect } from 'react';
import type { Route } from '../platform/routes/route.ts';
import { navigate } from '../platform/routes/use-route.ts';
import { LoadingScreen } from './loading-screen.tsx';

/** Replaces the current page with another one. */
export function Redirect({ to }: { readonly to: Route }) {
  useEffect(() => navigate(to, 'replace'), [to]);
  return <LoadingScreen />;
}
