# Sidekiq: callers and a worker in one process. Application.java describes the arguments, the input and the output.

require 'sidekiq'
require 'sidekiq/cli'

ENV['REDIS_URL'] = "redis://127.0.0.1:#{Integer(ARGV[1])}"
# For each caller, the ids of its jobs that have run.
FINISHED = Array.new(Integer(ARGV[2])) { Queue.new }

def fail_with(why)
  warn why
  exit!(1)
end

def now = Process.clock_gettime(Process::CLOCK_MONOTONIC)

class Mail
  include Sidekiq::Worker

  def perform(caller_number) = FINISHED[caller_number] << jid
end

# Runs one job after the other, and returns their number.
def run_jobs(client, caller_number, deadline)
  (1..).find do
    id = client.push('class' => Mail, 'args' => [caller_number])
    fail_with('a job was run twice') unless FINISHED[caller_number].pop == id
    now >= deadline
  end
end

def run_windows
  client = Sidekiq::Client.new(ConnectionPool.new(size: FINISHED.size) { Redis.new })
  $stdin.each_line do |millis|
    began = now
    deadline = began + Integer(millis) / 1000.0
    done = FINISHED.each_index.map { |number| Thread.new { run_jobs(client, number, deadline) } }.sum(&:value)
    puts "done #{done} #{now - began}"
  end
  exit!(0)
rescue StandardError => e
  fail_with(e.message)
end

$stdout.sync = true
Thread.report_on_exception = false
Redis.silence_deprecations = true
Sidekiq.logger.level = Logger::ERROR
Sidekiq.error_handlers << ->(error, _) { fail_with(error.message) }
Sidekiq.on(:startup) { Thread.new { run_windows } }
$LOADED_FEATURES << File.expand_path(__FILE__) # the worker requires its application, which is this file
Sidekiq::CLI.instance.parse(['--require', File.expand_path(__FILE__)])
Sidekiq::CLI.instance.run
