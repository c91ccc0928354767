import type { CommandOf, ComputerNode, WindowsComponent } from '#domain';
import {
  componentsToInstall,
  exchangePrerequisiteComponents,
  withComponentDependencies,
} from '#domain/selectors';

/** The components that the wizard offers, grouped by Windows feature. */
export const componentGroups = [
  { id: 'applicationServer', components: ['dotNet', 'aspNet'] },
  { id: 'iis', components: ['nntp', 'smtp', 'www'] },
] as const satisfies readonly { id: string; components: readonly WindowsComponent[] }[];

/**
 * Returns the updated selection. Selecting a component adds its prerequisites, and clearing it removes its
 * dependents.
 */
export function toggleComponent(
  chosen: readonly WindowsComponent[],
  component: WindowsComponent,
  isSelected: boolean,
): readonly WindowsComponent[] {
  if (isSelected) return withComponentDependencies([...chosen, component]);
  return chosen.filter((each) => !withComponentDependencies([each]).includes(component));
}

/** Whether all the offered components are installed. */
export function areExchangePrerequisitesInstalled(node: ComputerNode): boolean {
  return componentsToInstall(node, exchangePrerequisiteComponents).length === 0;
}

export function buildInstallComponentsCommand(
  node: string,
  chosen: readonly WindowsComponent[],
): CommandOf<'installWindowsComponents'> {
  return { type: 'installWindowsComponents', node, components: [...chosen] };
}
