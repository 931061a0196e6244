import { GUARDED_COMMANDS, GUARDED_VARIABLES, SCRIPT_HEADER } from './guarded.ts';

const NOTICE = [
  'A policy on this computer keeps PowerShell in constrained language mode.',
  'kubectl uses the lab cluster, but Orrery cannot mark or explain commands here, or warn if KUBECONFIG changes.',
  'Git Bash has no such limit: install Git for Windows, and choose bash in Settings.',
].join(' ');

/** For constrained language mode, which refuses the .NET calls of the usual script. It sets the cluster once. */
export const POWERSHELL_CONSTRAINED_STARTUP = String.raw`${SCRIPT_HEADER}
${GUARDED_VARIABLES.map((name) => `$env:${name} = $env:ORRERY_KEEP_${name}`).join('\n')}
$env:ORRERY_STARTING = $null
$env:PATH = $env:ORRERY_PATH + $(if ($env:OS -eq 'Windows_NT') { ';' } else { ':' }) + $env:PATH
${GUARDED_COMMANDS.map((name) => `Remove-Item Alias:${name}, Function:${name} -Force -ErrorAction Ignore`).join('\n')}
Set-Location -LiteralPath $env:ORRERY_START_FOLDER
Write-Host "$([char]27)]633;P;Constrained=1;$env:ORRERY_NONCE$([char]7)" -NoNewline
Write-Host '${NOTICE}'
`;
