# Sidekiq as a client of Sentinel: see sentinel_ioredis.mjs. A job sets the key, and prints the line.

require 'sidekiq'
require 'sidekiq/cli'

redis = { url: 'redis://jobs/0', role: :master, sentinels: ARGV.map { |port| { host: '127.0.0.1', port: Integer(port) } } }
Sidekiq.configure_client { |config| config.redis = redis }
Sidekiq.configure_server { |config| config.redis = redis }
Redis.silence_deprecations = true
Sidekiq.logger.level = Logger::FATAL
$stdout.sync = true
DONE = Queue.new

class Note
  include Sidekiq::Worker

  def perform(line)
    Sidekiq.redis { |connection| connection.set("sidekiq:#{line}", 1) }
    DONE << line
  end
end

# A job is lost if the reply to the worker's request for it is, so another one follows.
def run_job(line)
  Note.perform_async(line)
  Timeout.timeout(3) { nil until DONE.pop == line }
rescue StandardError
  sleep 0.05 # leaves the processor to the election
  retry
end

Thread.new do
  $stdin.each_line(chomp: true) do |line|
    run_job(line)
    puts line
  end
  exit!(0)
end
File.write('sidekiq_empty.rb', '') # the worker wants an application to load; this one is loaded already
worker = Sidekiq::CLI.instance
worker.parse(['--require', './sidekiq_empty.rb', '--concurrency', '1'])
worker.run
